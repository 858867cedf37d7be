import pytest
from npm_project import native_module, node_project, quick_cargo  # noqa: F401
from user import User, copy_checkout


@pytest.fixture
def user(tmp_path):
    return User(tmp_path)


@pytest.fixture(scope="session")
def repository(tmp_path_factory):
    return copy_checkout(tmp_path_factory.mktemp("source"))
