#!/usr/bin/env python3
"""Writes the man pages, one a command, from what the program says of itself: nothing here can be out of date.

headway --experimental-dump-help | Scripts/manual.py FOLDER VERSION DATE
"""

import json
import pathlib
import re
import sys

folder, version, date = pathlib.Path(sys.argv[1]), sys.argv[2], sys.argv[3]
heading = re.compile(r"^([A-Z][A-Z ]+):$")


def literal(text):
    """Text as it stands: what somebody copies from the page must be what was meant."""
    text = text.replace("\\", r"\e").replace("-", r"\-").replace("'", r"\(aq").replace("`", r"\(ga")
    return r"\&" + text if text.startswith(".") else text


def prose(text):
    """Running text: code in backticks becomes bold, and is not hyphenated."""
    words = re.split(r"`([^`]+)`", text)
    return "".join(rf"\fB\%{literal(word)}\fR" if index % 2 else literal(word) for index, word in enumerate(words))


def discussed(text):
    """The sections of a discussion by their titles, in order; what stands below none is description."""
    sections = {"DESCRIPTION": []}
    title, shown = "DESCRIPTION", False
    for line in text.split("\n"):
        match = heading.match(line)
        indented = line.startswith("  ")
        if match:
            title = match[1]
            sections.setdefault(title, [])
        elif line and not indented and title != "DESCRIPTION":
            title = "DESCRIPTION"
            sections[title].append(".PP")
        if shown and not indented:
            sections[shown].append(".EE")
            shown = False
        if match:
            continue
        if indented:
            if not shown:
                sections[title] += [".PP", ".EX"]
                shown = title
            sections[title].append(literal(line[2:]))
        elif line:
            sections[title].append(prose(line))
        elif sections[title] and title == "DESCRIPTION":
            sections[title].append(".PP")
    if shown:
        sections[shown].append(".EE")
    return sections


def name(spelling):
    return ("-" if spelling["kind"] == "short" else "--") + spelling["name"]


def explained(argument):
    """What an argument means, with its values and its default, as the help has it."""
    notes = []
    if argument.get("allValues"):
        notes.append("values: " + ", ".join(argument["allValues"]))
    if argument.get("defaultValue"):
        notes.append("default: " + argument["defaultValue"])
    return argument.get("abstract", "") + (f" ({'; '.join(notes)})" if notes else "")


def described(argument):
    # A long list of values may be broken behind each.
    value = rf"\fI{literal(argument['valueName'])}\fR".replace("|", r"|\:")
    if argument["kind"] == "positional":
        label = value
    else:
        label = ", ".join(rf"\fB{literal(name(spelling))}\fR" for spelling in argument["names"])
        if argument["kind"] == "option":
            label += " " + value
    return [".TP", label, prose(explained(argument))]


def synopsis(command, words):
    line = rf"\fB{literal(' '.join(words))}\fR"
    if command.get("subcommands"):
        return line + r" \fIcommand\fR [\fIoption\fR ...]"
    line += r" [\fIoption\fR ...]"
    for argument in command["arguments"]:
        if argument["kind"] == "positional":
            value = rf"\fI{literal(argument['valueName'])}\fR" + (" ..." if argument["isRepeating"] else "")
            line += f" [{value}]" if argument["isOptional"] else f" {value}"
    return line


def page(command, words, related):
    arguments = [argument for argument in command["arguments"] if argument["shouldDisplay"]]
    subcommands = [inner for inner in command.get("subcommands", []) if inner["commandName"] != "help"]
    sections = discussed(command.get("discussion", ""))
    lines = [
        rf'.TH {"-".join(words).upper()} 1 {date} "headway {version}" "Headway"',
        ".SH NAME",
        rf"{'-'.join(words)} \- {literal(command['abstract'].rstrip('.'))}",
        ".SH SYNOPSIS",
        synopsis(command, words),
        ".SH DESCRIPTION",
        prose(command["abstract"]),
        *[".PP", *sections.pop("DESCRIPTION")],
    ]
    if subcommands:
        lines.append(".SH COMMANDS")
        for inner in subcommands:
            lines += [".TP", rf"\fB{literal(inner['commandName'])}\fR", prose(inner["abstract"])]
    lines.append(".SH OPTIONS")
    titles = list(dict.fromkeys(argument.get("sectionTitle") for argument in arguments))
    for title in sorted(titles, key=lambda title: title is not None):
        lines += [f".SS {title}"] if title else []
        for argument in arguments:
            if argument.get("sectionTitle") == title:
                lines += described(argument)
    for title, text in sections.items():
        lines += [f".SH {title}", *text[1 if text[0] == ".PP" else 0 :]]
    lines.append(".SH SEE ALSO")
    lines += [rf".BR \%{literal(other)} (1){',' if other != related[-1] else ''}" for other in related]
    return tidied(lines)


def tidied(lines):
    """Without paragraphs that are empty or come right after a heading."""
    kept = []
    for line in lines:
        if line == ".PP" and kept[-1].startswith((".PP", ".SH", ".SS")):
            continue
        if line.startswith((".SH", ".SS", ".EX")) and kept and kept[-1] == ".PP" and not line.startswith(".EX"):
            kept.pop()
        kept.append(line)
    return "\n".join(kept) + "\n"


def write(command, above):
    words = [*above, command["commandName"]]
    inner = [inner for inner in command.get("subcommands", []) if inner["commandName"] != "help"]
    related = ["-".join(above)] if above else []
    related += ["-".join([*words, other["commandName"]]) for other in inner]
    (folder / f"{'-'.join(words)}.1").write_text(page(command, words, related), encoding="utf-8")
    for other in inner:
        write(other, words)


folder.mkdir(parents=True, exist_ok=True)
write(json.load(sys.stdin)["command"], [])
