import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { temporaryFolder } from '../temporary-folder.ts';
import { FOLDER_PLAYBOOK } from './cli-playbooks.ts';

/** A temporary folder whose only file is `p.yaml`. */
export function folderWithPlaybook(text = FOLDER_PLAYBOOK): string {
  const cwd = temporaryFolder();
  writeFileSync(join(cwd, 'p.yaml'), text);
  return cwd;
}
