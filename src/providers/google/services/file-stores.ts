const STORES_FILES = /^(artifactregistry|compute|file|storage)\./;

/** Whether a data store of this kind holds files or disks. Any other counts as a database or a secret. */
export const storesFiles = (kind: string) => STORES_FILES.test(kind);
