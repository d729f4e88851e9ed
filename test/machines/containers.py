#!/usr/bin/python3
"""Prints a shell script that runs the containers of compose.yaml or kubernetes.yaml as systemd services of one machine.

Each container gets its command, user, environment and volumes, and a read-only root folder. They share the machine's
network. That tests what the files say about maitred without a container engine; it does not test the engine's part.

usage: containers.py FILE
"""
import shlex
import sys

import yaml

VOLUMES = "/srv/volumes"
SECRET = "/root/cluster"  # the folder from which the instructions in kubernetes.yaml make the secret


def say(*words):
    print(shlex.join(words))


def start(name, command, user, environment, mounts, wait):
    """A mount is a volume's folder, the path in the container, and whether it is read-only."""
    options = ["--quiet", "--unit", f"container-{name}", "--property", "ProtectSystem=strict"]
    options += ["--wait"] if wait else []
    for source, target, read_only in mounts:
        say("mkdir", "-p", target)
        options += ["--property", f"{'BindReadOnlyPaths' if read_only else 'BindPaths'}={source}:{target}"]
    options += [f"--setenv={key}={value}" for key, value in environment.items()]
    as_user = ["setpriv", "--reuid", user, "--regid", user, "--clear-groups"]
    say("systemd-run", *options, *as_user, *(word.replace("$", "$$") for word in command))


def compose(document):
    for name, service in document["services"].items():
        mounts = []
        for volume in service["volumes"]:
            source, target, *mode = volume.split(":")
            assert source in document["volumes"], source
            folder = f"{VOLUMES}/{source}"
            # A new named volume begins as a copy of the image's folder, with its owner.
            print(f"[ -e {folder} ] || cp -a {target} {folder}")
            mounts.append((folder, target, mode == ["ro"]))
        if isinstance(service.get("networks"), dict):
            say("ip", "address", "add", service["networks"]["cluster"]["ipv4_address"], "dev", "lo")
        command = service["command"]
        words = shlex.split(command) if isinstance(command, str) else command
        start(name, [word.replace("$$", "$") for word in words], "maitred", service.get("environment", {}), mounts,
              wait="restart" not in service)


def pod(name, workload):
    spec = workload["template"]["spec"]
    user = str(spec["securityContext"]["runAsUser"])
    claims = [claim["metadata"] for claim in workload.get("volumeClaimTemplates", [])]
    for volume in spec["volumes"] + claims:
        folder = f"{VOLUMES}/{name}-{volume['name']}"
        say("install", "-d", "-g", user, "-m", "2770", folder)
        secret = volume.get("secret")
        copy = f"install -g {user} -m 0440"
        if secret and "items" in secret:
            for item in secret["items"]:
                print(f"{copy} {SECRET}/{item['key']} {folder}/{item['path']}")
        elif secret:
            print(f"{copy} {SECRET}/* {folder}")
    for container in spec.get("initContainers", []) + spec["containers"]:
        environment = {"HOSTNAME": name, **{entry["name"]: entry["value"] for entry in container.get("env", [])}}
        mounts = [(f"{VOLUMES}/{name}-{mount['name']}", mount["mountPath"], mount.get("readOnly", False))
                  for mount in container["volumeMounts"]]
        start(f"{name}-{container['name']}", container["command"] + container.get("args", []), user, environment,
              mounts, wait=container not in spec["containers"])


def kubernetes(documents):
    for document in documents:
        name, spec = document["metadata"]["name"], document["spec"]
        if document["kind"] == "Deployment":
            pod(name, spec)  # one replica, because they would share their ports
        elif document["kind"] == "StatefulSet":
            for ordinal in range(spec["replicas"]):
                print(f"echo 127.0.0.1 {name}-{ordinal}.{spec['serviceName']} >>/etc/hosts")
            for ordinal in range(spec["replicas"]):
                pod(f"{name}-{ordinal}", spec)


def main():
    with open(sys.argv[1], encoding="utf-8") as file:
        documents = list(yaml.safe_load_all(file))
    print(f"set -eu; mkdir -p {VOLUMES}")
    if "services" in documents[0]:
        compose(documents[0])
    else:
        kubernetes(documents)


main()
