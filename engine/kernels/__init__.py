"""The kernels are compiled functions that compute the routes in a legitimate network directly, without simulating it."""
