"""Routes pauses to the sleep command, which the tests replace."""

import subprocess
import time

time.sleep = lambda seconds: subprocess.run(["sleep", str(seconds)], check=True)
