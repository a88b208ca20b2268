#!/usr/bin/env python3
"""Compares the reader of Compose files with `docker compose config`. See comparison.py."""

import json
import os
import posixpath
import shutil
import subprocess
import sys
from pathlib import Path

from brokers import DATA, KEYS, audited, has_volume, settings_of, variable_of
from comparison import Comparison, Input

VOTERS = "1@k1:9093,2@k2:9093,3@k3:9093"


def compose_command() -> list:
    """Finds Compose 2 or later, or installs it from conda-forge. It needs no container engine."""
    cache = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "assize/compose"
    own = [str(cache / "bin/docker-compose")]
    for command in (own, ["docker-compose"], ["docker", "compose"]):
        if shutil.which(command[0]):
            done = subprocess.run([*command, "version"], capture_output=True, check=False)
            if done.stdout.startswith(b"Docker Compose version"):
                return [shutil.which(command[0]), *command[1:]]
    if not shutil.which("micromamba"):
        sys.exit("This test needs Docker Compose 2 or later, or micromamba to install it")
    subprocess.run(["micromamba", "create", "--yes", "--quiet", "--prefix", cache, "--channel",
                    "conda-forge", "docker-compose"], check=True)
    return own


def block(key: str, lines: list[str]) -> list[str]:
    return [f"{key}:", *(f"  {line}" for line in lines)] if lines else []


class Project:
    """Generates three brokers with equal settings, and sometimes a fourth broker."""

    def __init__(self, chance):
        self.chance, self.files, self.dotenv, self.count = chance, {}, [], 0

    def sometimes(self, probability: float) -> bool:
        return self.chance.random() < probability

    def env_line(self, name: str, value: str) -> str:
        quoted = self.chance.choice([value, value, f'"{value}"'] + [f"'{value}'"] * (
            "$" not in value))
        return (self.chance.choice(["", "", "", "export ", "export\t", "  "]) + name +
                self.chance.choice(["=", "=", "=", ": ", ":", " = "]) + quoted +
                self.chance.choice(["", "", " # A comment.", "  "]))

    def env_text(self, lines: list[str]) -> str:
        hidden = "KAFKA_MIN_INSYNC_REPLICAS=9"
        extras = ["", f"# {hidden}", f'TEXT="a\n{hidden}\nb"', f"TEXT='a\n{hidden}'", "INHERITED",
                  'TEXT="a \\" b\\\\"', "TEXT=it's", "a.b-c=1", "EMPTY=", "TEXT='${A'"]
        lines = [line for each in lines for line in [self.chance.choice(extras), each]]
        if self.sometimes(0.005):
            lines.append(self.chance.choice(["two words=1", 'TEXT="open', "[section] !"]))
        text = "\ufeff" * self.sometimes(0.05) + "\n".join(lines) + "\n" * self.sometimes(0.8)
        return text.replace("\n", "\r\n") if self.sometimes(0.1) else text

    def indirect(self, value: str, depth: int = 2) -> str:
        """Returns a text that Compose expands to the value."""
        if depth == 0 or self.sometimes(0.55):
            return value
        self.count += 1
        name, inner = f"V{self.count}", self.indirect(value, depth - 1)
        text, defined = self.chance.choice([
            ("${%s}", inner), ("$%s", inner), ("${%s:-7}", inner), ("${%s:?missing}", inner),
            ("${%s:-" + inner + "}", None), ("${%s-" + inner + "}", None),
            ("${%s:-" + inner + "}", ""), ("${%s:+" + inner + "}", "on"),
            ("${%s:+7}" + inner, None)])
        if defined is not None:
            self.dotenv += [self.env_line(name, "7")] * self.sometimes(0.1)
            self.dotenv.append(self.env_line(name, defined) if defined else f"{name}=")
        return text % name

    def settings(self) -> dict:
        return {variable_of(key): self.indirect(self.chance.choice(values))
                for key, values in KEYS.items() if self.sometimes(0.4)}

    def environment(self, variables: dict, is_list: bool) -> list[str]:
        lines = []
        for name, value in variables.items():
            if value == "10000":
                value = value if is_list else self.chance.choice(["10_000", "0x2710", "023420"])
                lines.append(f"- {name}={value}" if is_list else f"{name}: {value}")
            elif self.sometimes(0.03) and name in map(variable_of, KEYS):
                self.dotenv.append(self.env_line(name, value))
                lines.append(f"- {name}" if is_list else f"{name}:")
            else:
                quote = self.chance.choice(["", "'", '"'])
                lines.append(f"- {quote}{name}={value}{quote}" if is_list else
                             f"{name}: {quote}{value}{quote}")
        return lines

    def env_files(self, folder: str) -> list[str]:
        """Returns the key env_file. The folder has the files, and other folders have decoys."""
        items = []
        for _ in range(self.chance.choice([0, 0, 1, 2])):
            name = self.chance.choice(["a.env", "b.env", "conf/c.env"])
            for place in (folder, "", "more/", "common/"):
                lines = [self.env_line(*each) for each in self.settings().items()]
                if self.sometimes(0.2):
                    lines += ["OWN=2", "KAFKA_MIN_INSYNC_REPLICAS=${OWN}"]
                self.files.setdefault(place + name, self.env_text(lines))
            item = self.chance.choice([f"- {name}", f"- path: ./{name}"])
            items += [item] * (name not in "".join(items))
        return block("env_file", items + ["- {path: none.env, required: false}"] * self.sometimes(
            0.1))

    def volumes(self, number: int) -> list[str]:
        source = self.chance.choice([f"data{number}", f"./data/{number}", "memory"])
        target = self.chance.choice([DATA, DATA, DATA, "/var/lib/kafka", "/other"])
        return block("volumes", self.chance.choice([
            [], [f"- {target}"], [f"- {source}:{target}"], [f"- {source}:{target}/:rw"],
            [f"- {self.indirect(source)}:{self.indirect(target)}"],
            ["- type: volume", f"  source: {self.indirect(f'data{number}')}",
             f"  target: {target}"],
            [f"- {{type: tmpfs, target: {target}}}"]]))

    def main_file(self) -> list[str]:
        is_list, sharing = self.sometimes(0.3), self.chance.choice(["anchor", "extends", "file"])
        base = [f"image: {self.indirect('confluentinc/cp-kafka:8.0.0')}"]
        base += self.env_files("common/" if sharing == "file" else "")
        settings = self.environment(self.settings(), is_list)
        self.lists += is_list or sharing != "anchor"
        own = self.environment(self.settings(), is_list)
        top, services = [], block("store", ["image: busybox", *self.volumes(4)])
        if sharing == "anchor":
            top = block("x-base", base)
            top[0] += " &base"
            link = ["<<: *base"]
            if settings and not is_list:
                top += ["x-settings: &settings", *block("", settings)[1:]]
                own.append("<<: *settings")
        elif sharing == "file":
            base = block("base", base + block("environment", settings))
            self.files["common/base.yml"] = "\n".join(block("services", base)) + "\n"
            link = ["extends: {file: common/base.yml, service: base}"]
        else:
            link = ["extends: k0"]
            base += block("environment", settings) + ["scale: 0"]
            services += block("k0", base)
        for number in range(1, self.brokers + 1):
            node = {"KAFKA_NODE_ID": str(number), "KAFKA_CONTROLLER_QUORUM_VOTERS": VOTERS,
                    "KAFKA_PROCESS_ROLES": "broker" if number == 4 else "broker,controller",
                    "KAFKA_BROKER_RACK": self.indirect(self.chance.choice("abc"))}
            lines = link + block("environment", own + self.environment(node, is_list))
            lines += self.volumes(number) + ["scale: 1"] * (sharing == "extends")
            lines += ["volumes_from: [store]"] * self.sometimes(0.1)
            if number == 4 and self.sometimes(0.6):
                lines.append("profiles: [large]")
            elif number == 4 and sharing != "extends":
                lines.append(f"deploy: {{replicas: {self.chance.choice('01')}}}")
            services += block(f"k{number}", lines)
        return top + block("services", services) + block("volumes", [
            "data1:", "data2: {}", "data3:", "data4:",
            "memory: {driver_opts: {type: tmpfs, device: tmpfs}}"])

    def override_file(self) -> list[str]:
        is_list = self.sometimes(0.3)
        variables = self.settings()
        shared = self.environment(variables, is_list)
        name = variable_of(self.chance.choice(list(KEYS)))
        if not is_list and name not in variables and self.sometimes(0.05 if self.lists else 0.6):
            shared.append(f"{name}: !reset null")
        self.lists += 1
        shared = block("environment", shared) + self.chance.choice([
            [], self.env_files(""), ["env_file: !reset []"]])
        services = []
        for number in range(1, self.brokers + 1):
            volumes = self.volumes(number)
            if self.sometimes(0.3):
                volumes = ["volumes: !override", *volumes[1:]] if volumes else [
                    "volumes: !reset []"]
            lines = shared + volumes + ["deploy: {resources: {limits: {memory: 1g}}}"]
            is_removed = number == 4 and self.sometimes(0.3)
            self.brokers -= is_removed
            services += ["k4: !reset null"] if is_removed else block(f"k{number}", lines)
        return block("services", services)

    def generate(self) -> Input:
        self.brokers, self.lists = self.chance.choice([3, 3, 4]), 0
        first = self.chance.choice(["compose.yaml", "docker-compose.yml"])
        self.later = self.chance.choice([[], [], [first.replace(".", ".override.")], ["prod.yml"],
                                         ["more/prod.yml"], ["prod.yml", "more/site.yml"]])
        self.files[first] = "\n".join(self.main_file()) + "\n"
        for name in self.later:
            self.files[name] = "\n".join(self.override_file()) + "\n"
        if self.sometimes(0.01):
            self.files[first] += self.chance.choice(["volumes: {}\n", "k5: {image: a}\n"])
        self.dotenv += ["COMPOSE_PROFILES=debug,large"] * self.sometimes(0.3)
        self.files[".env"] = self.env_text(self.dotenv)
        return Input(self.files, [first, *(name for name in self.later if "override" not in name)])


def cluster_of(project: dict) -> dict:
    """Returns the nodes and settings of the images in the output of Compose."""
    def mounts(service: dict) -> dict:
        found = {}
        for lender in service.get("volumes_from", []):
            found |= mounts(project["services"][lender])
        for each in service.get("volumes", []):
            found[posixpath.normpath(each["target"])] = each.get("source", "memory") != "memory"
        return found

    nodes, settings = [], []
    for service in project["services"].values():
        count = service.get("scale", service.get("deploy", {}).get("replicas", 1))
        if "kafka" in service["image"] and count > 0:
            variables = service["environment"]
            nodes.append([int(variables["KAFKA_NODE_ID"]), variables["KAFKA_BROKER_RACK"],
                          has_volume(DATA, mounts(service))])
            settings.append(settings_of({key: variables[variable_of(key)] for key in KEYS
                                         if variables.get(variable_of(key))}))
    assert all(each == settings[0] for each in settings), settings
    return {"nodes": sorted(nodes), "settings": settings[0]}


class Compose(Comparison):
    name = "compose"

    def generate(self, chance):
        return Project(chance).generate()

    def real(self, inputs):
        command, clusters = compose_command(), []
        for given, folder in inputs:
            # Compose looks for an override file only if it has no option --file.
            files = [f"--file={name}" for name in given.arguments if len(given.arguments) > 1]
            done = subprocess.run([*command, *files, "config", "--format=json"], cwd=folder,
                                  env={"HOME": str(Path.home())}, capture_output=True, check=False)
            clusters.append(cluster_of(json.loads(done.stdout)) if done.returncode == 0 else None)
        return clusters

    def ours(self, result, scenario):
        return audited(result, scenario)


if __name__ == "__main__":
    Compose().main()
