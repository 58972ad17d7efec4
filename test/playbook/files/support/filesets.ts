import { mkdirSync, symlinkSync, truncateSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { hintText } from '../../../../src/core/command-hints.ts';
import { type FilesetAccess, listFilesets } from '../../../../src/playbook/files/filesets.ts';
import { parseFile } from '../../../../src/playbook/files/playbook-files.ts';
import { readPlaybook } from '../../../../src/playbook/syntax/workflow.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

/** Files with their sizes, and links with their targets. The playbook lies in `repo`. */
export function tree(entries: Readonly<Record<string, number | string>>): string {
  const root = join(temporaryFolder(), 'repo');
  mkdirSync(root);
  for (const [name, value] of Object.entries(entries)) {
    const path = join(root, name);
    mkdirSync(dirname(path), { recursive: true });
    if (typeof value === 'string') symlinkSync(value, path);
    else {
      writeFileSync(path, '');
      truncateSync(path, value);
    }
  }
  return root;
}

export async function listed(root: string, site: object, access: Partial<FilesetAccess> = {}) {
  const text = JSON.stringify({
    apiVersion: 'infra/v1',
    metadata: { name: 'a' },
    filesets: { site: { folder: 'site', ...site } },
    workflow: [{ step: 'end' }],
  });
  const playbook = parseFile({ path: 'a.yaml', fullPath: join(root, 'a.yaml'), text });
  const { findings } = playbook;
  const written = readPlaybook(playbook.tree, findings);
  const settings = {
    allowedFolders: [],
    isUntrusted: false,
    needsFilesets: true,
    git: { trackedIn: async () => new Set<string>(), excludeFilesOf: async () => [] },
    ignored: new Map(),
    ...access,
  };
  const files = (written && (await listFilesets(written, { playbook, findings }, settings)))?.['site'] ?? {};
  return { files, errors: findings.list().map(({ code, detail }) => `${code} ${hintText(detail)}`) };
}
