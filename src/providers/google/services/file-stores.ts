/** The services whose data stores hold files or disks. Those of any other service count as databases or secrets. */
export const STORES_FILES: readonly string[] = ['artifactregistry', 'compute', 'file', 'storage'];
