"""The other package managers of Node.js install the package, or the user is told what does."""

import re

import pytest
from npm_project import NPM, package_manager, places_the_keys, use_npm
from user import PARTITIONS, copy_checkout

pytestmark = pytest.mark.usefixtures("node_project")

NOT_COMPILED = "copartition is not compiled, because the package manager did not run its build"


@pytest.fixture(scope="module")
def repository(tmp_path_factory):
    """Leaves out the large folders, since Yarn and Bun copy all of a checkout."""
    return copy_checkout(tmp_path_factory.mktemp("source"), "benches", "crates", "go", "tests")


@pytest.fixture
def use(user, quick_cargo):
    """Puts a release of a package manager on PATH, and returns its name.

    Its caches are in the user's folder. It gets npm's empty registry, and sends no usage data.
    """

    def use(release):
        name = release.partition("-")[0]
        quick_cargo.with_name(name).symlink_to(package_manager(release))
        registry = user.env["npm_config_registry"]
        user.env = {key: it for key, it in user.env.items() if not key.startswith("XDG_")} | {
            "HOME": str(user.home),
            "DO_NOT_TRACK": "1",
            "pnpm_config_registry": registry,
            "pnpm_config_update_notifier": "false",
            "YARN_CACHE_FOLDER": str(user.home / "yarn"),
            "YARN_ENABLE_TELEMETRY": "false",
            "YARN_NPM_REGISTRY_SERVER": registry,
        }
        (user.home / ".yarnrc").write_text(
            f'registry "{registry}"\ndisable-self-update-check true\n'
        )
        (user.home / ".npmrc").write_text(f"registry={registry}\nupdate-notifier=false\n")
        return name

    return use


def node(release):
    """The command that runs a program. Yarn 2 and later make no `node_modules`."""
    return ["yarn", "node"] if release == "yarn-4" else ["node"]


def the_error_names_the_commands_that_install(user, release):
    required = user.fail(*node(release), "-e", "require('copartition/kafkajs')")
    imported = user.fail(*node(release), "place.mjs")
    assert NOT_COMPILED in required and NOT_COMPILED in imported
    [commands] = set(re.findall(r"^  (npm pack .+)", required + imported, re.MULTILINE))
    assert f"&& {release.partition('-')[0]} " in commands
    user.run("sh", "-c", commands)
    assert user.run(*node(release), "place.mjs").split() == PARTITIONS


@pytest.mark.parametrize("release", ["pnpm-12", "yarn-1", "yarn-4", "bun"])
@pytest.mark.slow
def test_a_checkout_is_not_compiled(user, repository, use, release):
    user.run(use(release), "add", repository)
    the_error_names_the_commands_that_install(user, release)


@pytest.mark.slow
def test_a_checkout_that_pnpm_copies_is_not_compiled(user, repository, use):
    user.run(use("pnpm-12"), "add", f"file:{repository}")
    the_error_names_the_commands_that_install(user, "pnpm-12")


def test_npm_without_scripts_does_not_compile(user, repository, quick_cargo):
    user.env["npm_config_ignore_scripts"] = "true"
    user.run(NPM[11], "install", repository)
    the_error_names_the_commands_that_install(user, "npm")


def test_npm_12_does_not_compile_a_checkout(user, repository, quick_cargo):
    use_npm(user, 12)
    user.run("npm", "install", repository)
    the_error_names_the_commands_that_install(user, "npm")


@pytest.mark.git
@pytest.mark.slow
def test_pnpm_asks_for_a_setting_and_then_compiles_a_git_url(user, repository, use):
    add = [use("pnpm-12"), "add", f"git+{repository.as_uri()}"]
    setting = re.search(r'^ *(\w+:)\n *(.*"copartition@.+)', user.fail(*add), re.MULTILINE)
    (user.folder / "pnpm-workspace.yaml").write_text(f"{setting[1]}\n  {setting[2]}\n")
    user.run(*add)
    places_the_keys(user)


@pytest.mark.git
@pytest.mark.slow
def test_yarn_1_compiles_a_git_url(user, repository, use):
    user.run(use("yarn-1"), "add", f"git+{repository.as_uri()}")
    places_the_keys(user)


@pytest.mark.git
@pytest.mark.slow
def test_yarn_4_asks_for_a_setting_and_then_compiles_a_git_url(user, repository, use):
    # Yarn takes no URL without a host, and git ignores the host of a file.
    url = f"file://127.0.0.1{repository}"
    add = [use("yarn-4"), "add", f"copartition@git+{url}"]
    assert "approvedGitRepositories" in user.fail(*add)
    (user.folder / ".yarnrc.yml").write_text(f'approvedGitRepositories: ["{url}"]\n')
    user.run(*add)
    assert user.run("yarn", "node", "place.mjs").split() == PARTITIONS


@pytest.mark.git
@pytest.mark.slow
def test_bun_compiles_a_git_url_that_it_trusts(user, repository, use):
    user.run(use("bun"), "add", "--trust", f"git+{repository.as_uri()}")
    places_the_keys(user)
    assert user.run("bun", "place.mjs").split() == PARTITIONS


@pytest.mark.git
@pytest.mark.parametrize("major", NPM)
@pytest.mark.slow
def test_bun_does_not_compile_another_git_url(user, repository, use, major):
    use_npm(user, major)
    user.run(use("bun"), "add", f"git+{repository.as_uri()}")
    assert NOT_COMPILED in user.fail("bun", "place.mjs")
    the_error_names_the_commands_that_install(user, "bun")
