"""The door for stored code: only this package knows what the texts and pickles of earlier versions expect of Ringcast.

Every text that the editor has handed out, and every pickle that a sweep has stored, still runs. `names` finds what has
moved, `pickles` reads the earlier forms of a pickled protocol, and `added_state` declares what built-in rules have come to
need. `other_python` reads the pickles of another version of Python, with `bytecode` and `generated_methods`.
A function whose behaviour has changed keeps a copy here, as in `mpl_scans`.
"""
