"""What differs between Linux, macOS and Windows for the user. The page without a server imports this, too."""

import sys


def spark_problem() -> str | None:
    """Why Spark cannot run on this system, as the rest of a sentence about a command; None if it can."""
    if sys.platform == "win32":
        return (
            "needs Spark, which needs Hadoop's winutils on Windows and is not supported there: "
            "run Ringcast in WSL (wsl --install), on Linux or on macOS"
        )
    return None
