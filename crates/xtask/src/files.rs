//! File system operations whose errors name the path.

use std::fs::{self, File};
use std::io::ErrorKind;
#[cfg(unix)]
use std::os::unix::fs::symlink;
#[cfg(windows)]
use std::os::windows::fs::symlink_file as symlink;
use std::path::{Path, PathBuf};

use crate::error::{Error, Result};

/// Reads a UTF-8 text file.
pub fn read(path: &Path) -> Result<String> {
    fs::read_to_string(path).map_err(|error| Error::with_context(path.display(), error))
}

/// Writes a file, creating its parent directories first.
pub fn write(path: &Path, contents: impl AsRef<[u8]>) -> Result {
    let parent = path.parent().unwrap_or(path);
    fs::create_dir_all(parent)
        .and_then(|()| fs::write(path, contents))
        .map_err(|error| Error::with_context(path.display(), error))
}

/// Copies a file, creating the parent directories of the destination first.
pub fn copy(from: &Path, to: &Path) -> Result {
    let parent = to.parent().unwrap_or(to);
    fs::create_dir_all(parent)
        .and_then(|()| fs::copy(from, to))
        .map_err(|error| format!("{} to {}: {error}", from.display(), to.display()))?;
    Ok(())
}

/// Creates a symbolic link at `link` that points to `original`.
pub fn create_symlink(original: impl AsRef<Path>, link: &Path) -> Result {
    symlink(original, link).map_err(|error| Error::with_context(link.display(), error))
}

/// Creates a directory and all of its missing parents.
pub fn create_directory(directory: &Path) -> Result {
    fs::create_dir_all(directory).map_err(|error| Error::with_context(directory.display(), error))
}

/// Removes a file.
pub fn remove_file(path: &Path) -> Result {
    fs::remove_file(path).map_err(|error| Error::with_context(path.display(), error))
}

/// Removes a directory with its contents. A directory that does not exist is not an error.
pub fn remove_directory(directory: &Path) -> Result {
    match fs::remove_dir_all(directory) {
        Err(error) if error.kind() != ErrorKind::NotFound => {
            Err(Error::with_context(directory.display(), error))
        }
        _ => Ok(()),
    }
}

/// Waits for an exclusive lock on `DIRECTORY.lock`, and holds it until the result is dropped.
///
/// The lock excludes both other threads and other `cargo xtask` processes.
pub fn lock_directory(directory: &Path) -> Result<File> {
    let path = PathBuf::from(format!("{}.lock", directory.display()));
    write(&path, "")?;

    let file = File::open(&path).map_err(|error| Error::with_context(path.display(), error))?;
    file.lock().map_err(|error| Error::with_context(path.display(), error))?;
    Ok(file)
}
