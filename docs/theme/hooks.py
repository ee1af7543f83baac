"""Adapts the pages for MkDocs. They are written so that GitHub and an editor show them well, too."""

import logging
import posixpath
import re
import sys
from pathlib import Path

from mkdocs.exceptions import PluginError
from mkdocs.structure.files import File

log = logging.getLogger("mkdocs.hooks")

FENCE = re.compile(r"^(\s*```)(\w*)")
HEADING = re.compile(r"^(#+) (.*)")
CLOUD = re.compile(r"(?:On )?(AWS|Oracle Cloud)$")
ALERT = re.compile(r"^( *)> \[!(\w+)\]\n((?:\1>.*\n)+)", re.MULTILINE)
ENTRY = re.compile(r'<a id="([a-z-]+)"></a>\n\n(### .*)\n\n`\1` · (\w+)\n')
LINK = re.compile(r"\[([^\]\n]+)\]\((\.\./[^)#]*)(#[^)]*)?\)")
RECIPE_FILE = re.compile(r"^\[`[^`]+`\]\(\.\./\.\./(infra/(?:examples|ansible)/[^)]+)\)$", re.MULTILINE)
LANGUAGES = {".yaml": "yaml", ".sh": "sh"}
THEME_SEARCH = re.compile(r"assets/javascripts/workers/search\.\w+\.min\.js")

# The npm packages of .ci/manual-search are installed in the same environment as MkDocs.
NODE_MODULES = Path(sys.prefix) / "manual-search/node_modules"
SEARCH_LIBRARIES = {"minisearch": ("dist/umd/index.js", "LICENSE.txt"), "stemmer": ("index.js", "license")}


def on_files(files, config, **_):
    """Adds the libraries that search.js loads to the site, each with its licence."""
    if not NODE_MODULES.is_dir():
        raise PluginError(f"The search libraries are not in {NODE_MODULES}. Run: sudo .ci/install-tools")
    for name, paths in SEARCH_LIBRARIES.items():
        script, licence = ((NODE_MODULES / name / path).read_text() for path in paths)
        # The theme starts a classic web worker, which cannot load an ES module such as the stemmer.
        script = re.sub(r"(?m)^export ", "", script)
        files.append(File.generated(config, f"theme/{name}.js", content=f"/*\n{licence}*/\n{script}"))


def on_post_page(html, **_):
    """Points the search box to our search engine. The theme has no setting for that."""
    return THEME_SEARCH.sub("theme/search.js", html)


def on_post_template(html, **_):
    """Does the same for 404.html."""
    return on_post_page(html)


def on_page_markdown(markdown, page, config, **_):
    markdown = RECIPE_FILE.sub(lambda link: recipe_file(link, config), markdown)
    markdown = LINK.sub(lambda link: link_to_sources(link, page, config), markdown)
    markdown = ENTRY.sub(entry, markdown)
    markdown = ALERT.sub(admonition, markdown)
    return "\n".join(cloud_tabs(markdown.splitlines())) + "\n"


def recipe_file(link, config):
    """A line that is only a link to a file of a recipe shows that file, so the manual has no copy."""
    path = Path(config.docs_dir).parent / link.group(1)
    return f"**`{path.name}`**\n\n```{LANGUAGES.get(path.suffix, 'text')}\n{path.read_text()}```"


def link_to_sources(link, page, config):
    """A link that leaves docs/ goes to the repository. Without one, it names the file."""
    text, target, anchor = link.groups("")
    path = posixpath.normpath(posixpath.join("docs", posixpath.dirname(page.file.src_uri), target))
    if path.startswith("docs/"):
        return link.group()
    if not (Path(config.docs_dir).parent / path).exists():
        log.warning("%s links to %s, which does not exist", page.file.src_uri, path)
    if config.repo_url:
        return f"[{text}]({config.repo_url}/blob/HEAD/{path}{anchor})"
    return f"{text} (`{path}` in the sources)"


def entry(found):
    """Makes the name of an alert the anchor of its runbook entry, and shows its severity as a label."""
    name, heading, severity = found.groups()
    return f'{heading} {{#{name}}}\n\n<span class="severity {severity}">{severity}</span> `{name}`\n'


def admonition(alert):
    """Converts GitHub's '> [!WARNING]'."""
    indent, kind, body = alert.groups()
    return f"{indent}!!! {kind.lower()}\n\n" + re.sub(r"(?m)^ *> ?", indent + "    ", body)


def cloud_tabs(lines):
    """Turns the sections 'On AWS' and 'On Oracle Cloud' into tabs, so that a reader sees only one.

    A section that has no counterpart before or after it is left as it is.
    """
    sections = split(lines)
    for i, (heading, body) in enumerate(sections):
        cloud = cloud_of(heading)
        neighbours = [cloud_of(other) for other, _ in sections[max(i - 1, 0) : i + 2]]
        if cloud and {"AWS", "Oracle Cloud"} <= set(neighbours):
            # The heading stays for its anchor and for the search.
            yield from [f'=== "{cloud}"', ""]
            yield from ("    " + line if line else "" for line in [heading, *body])
        else:
            yield from [heading, *body]


def split(lines):
    """Returns (heading, body) for each section. That of a cloud includes its subsections."""
    sections, fenced = [("", [])], False
    for line in lines:
        if fence := FENCE.match(line):
            # What follows the language, such as 'from=FILE', is for the tests.
            fenced, line = not fenced, fence.group()
        last = sections[-1][0]
        if not fenced and HEADING.match(line) and not (cloud_of(last) and level(line) > level(last)):
            sections.append((line, []))
        else:
            sections[-1][1].append(line)
    return sections


def level(heading):
    return len(HEADING.match(heading).group(1))


def cloud_of(heading):
    title = HEADING.match(heading)
    cloud = title and CLOUD.match(title.group(2))
    return cloud.group(1) if cloud else None
