import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { temporaryFolder } from '../temporary-folder.ts';

export const DIGEST = 'ab'.repeat(32);

const PLAYBOOK = `apiVersion: infra/v1
metadata: { name: shop }
workflow:
  - step: topics
    loop: { in: [dev, prod], iterator: tier }
    action: google.pubsub.topics.ensure
    stack: "shop-{{ iter.tier }}"
    input: { name: "projects/acme-shop/topics/orders-{{ iter.tier }}" }
  - step: two words
  - step: $(echo never)
outputs: { first: 1 }
`;

/** A folder with a playbook, a broken one, a stored plan and a log. */
export function completionFolder(): string {
  const cwd = temporaryFolder();
  mkdirSync(join(cwd, '.infra/plans'), { recursive: true, mode: 0o700 });
  writeFileSync(join(cwd, `.infra/plans/${DIGEST}.json`), '{}');
  writeFileSync(join(cwd, '.infra/eventlog.jsonl'), '{"provider_fact":{"outcome":"changed","stack":"logged"}}\n');
  writeFileSync(join(cwd, 'shop.yaml'), PLAYBOOK);
  writeFileSync(join(cwd, 'broken.yaml'), '[');
  return cwd;
}
