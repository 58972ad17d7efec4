import { randomBytes } from 'node:crypto';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { round, run } from './measure.mjs';

/** The worst case: the largest files, up to the limit of 256 MiB, with bytes that don't compress. */
const FILES = 4;
const FILE_BYTES = 64 * 2 ** 20;

const PLAYBOOK = `apiVersion: infra/v1
metadata: { name: code }
filesets: { code: { folder: code } }
defaults: { stack: bench, reconcile: enforce, auth: { type: gcp_adc } }
workflow:
  - step: zip
    action: google.storage.buckets.objects.ensure
    input: { bucket: bench-code, name: code.zip, archive: "{{ filesets.code }}" }
`;

/** The memory that it takes to pack an archive at the limit. */
export async function archive({ folder, cli }) {
  mkdirSync(join(folder, 'code'));
  for (let index = 0; index < FILES; index += 1)
    writeFileSync(join(folder, 'code', `part-${index}.bin`), randomBytes(FILE_BYTES));
  writeFileSync(join(folder, 'code.yaml'), PLAYBOOK);
  const { ms, memory } = await run([cli, 'plan', 'code.yaml', '--offline', '-q'], { cwd: folder });
  return [
    { name: 'plan of an archive of 256 MiB', value: round(ms / 1000, 1), unit: 's', memory, atMost: { memory: 600 } },
  ];
}
