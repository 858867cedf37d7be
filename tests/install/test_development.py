"""A contributor who runs the tests before a build gets one message that names the build command.

The workflow job `development` runs those build commands and the tests in a fresh clone.
"""

import sys

import pytest


def output_of_failure(user, *command, cwd):
    done = user.attempt(*command, cwd=cwd)
    assert done.returncode != 0
    output = done.stdout + done.stderr
    assert len(output.splitlines()) < 20, output
    return output


def test_pytest_names_maturin_develop(user, repository):
    output = output_of_failure(user, sys.executable, "-m", "pytest", cwd=repository / "python")
    assert output.count("run `maturin develop`") == 1


@pytest.mark.usefixtures("node_project")
@pytest.mark.parametrize("directory", [".", "node"])
def test_npm_test_names_npm_run_build(user, repository, directory):
    output = output_of_failure(user, "npm", "test", cwd=repository / directory)
    assert output.count("run `npm ci && npm run build`") == 1


def test_the_parity_tests_name_both_builds(user, repository):
    output = output_of_failure(user, sys.executable, "-m", "pytest", "tests/parity", cwd=repository)
    assert output.count("`maturin develop` in python/ and `npm run build` in node/") == 1
