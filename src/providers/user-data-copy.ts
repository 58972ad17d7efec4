/** A private copy of user data is a temporary folder with two files: the data, and the process that made it. */
export const COPY_PREFIX = 'infra-user-data-';
export const COPY_FILE = 'user-data';
/** Takes the place of `COPY_FILE` for a function's code, because `yc` knows an archive by its ending. */
export const ARCHIVE_FILE = 'archive.zip';
export const CLAIM_FILE = 'owner.json';
