import shutil
import subprocess

import pytest
from user import ROOT, User


@pytest.fixture
def user(tmp_path):
    return User(tmp_path)


@pytest.fixture(scope="session")
def repository(tmp_path_factory):
    """A git repository of the files as they are now, committed or not."""
    folder = tmp_path_factory.mktemp("source") / "copartition"
    built = shutil.ignore_patterns(".git", ".venv", "dist", "node_modules", "target")
    shutil.copytree(ROOT, folder, symlinks=True, ignore=built)
    author = ["-c", "user.name=test", "-c", "user.email=test@example.invalid"]
    for step in (["init"], ["add", "."], ["commit", "--no-gpg-sign", "-m", "test"]):
        subprocess.run(["git", *author, *step], cwd=folder, check=True, capture_output=True)
    return folder
