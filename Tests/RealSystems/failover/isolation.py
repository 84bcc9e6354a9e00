"""Runs one trial in namespaces of its own. Its servers and files vanish when it ends."""
import contextlib
import json
import os
import subprocess
import sys
import tempfile

NICENESS = -15


def run_isolated(line, phase):
    """Runs the calling script again with `--trial`. Returns the trial's result as a line of JSON, or None."""
    with tempfile.TemporaryDirectory(prefix="clustertop-trial-") as folder:
        done = subprocess.run(
            ["unshare", "--net", "--ipc", "--pid", "--fork", "--kill-child", "--mount-proc",
             sys.executable, sys.argv[0], "--trial", line, str(phase), folder], capture_output=True, text=True)
    if done.returncode:
        print(f"failed to run: {line}\n{done.stderr}", file=sys.stderr, flush=True)
        return None
    return done.stdout


def raise_priority():
    """Keeps other work on the machine from delaying the trial's servers and clients."""
    os.setpriority(os.PRIO_PROCESS, 0, NICENESS)
    # With autogroups, a process's niceness counts only within its session, which has a niceness of its own.
    os.setsid()
    with contextlib.suppress(FileNotFoundError), open("/proc/self/autogroup", "r+") as file:
        file.write(str(NICENESS))


def run_inside(run_trial):
    """Handles `--trial`, and never returns."""
    line, phase, folder = sys.argv[2:]
    raise_priority()
    for target in (folder, "/dev/shm"):
        subprocess.run(["mount", "-t", "tmpfs", "trial", target], check=True)
    # initdb refuses a user that has no name.
    with open(f"{folder}/passwd", "w") as file:
        file.writelines(f"host{uid}:x:{uid}:{uid}::/:/bin/sh\n" for uid in range(40011, 40040))
    subprocess.run(["mount", "--bind", f"{folder}/passwd", "/etc/passwd"], check=True)
    try:
        print(json.dumps(run_trial(line, float(phase), folder)), flush=True)
    except Exception:
        subprocess.run(f"tail -n 6 {folder}/*/log | cut -c 1-300 >&2", shell=True)
        raise
    os._exit(0)
