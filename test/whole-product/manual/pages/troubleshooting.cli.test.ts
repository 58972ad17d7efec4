import { spawnSync } from 'node:child_process';
import { sha256Hex } from '../../../../src/core/values/value.ts';
import { thisProcess } from '../../../../src/eventlog/leases/lock-holder.ts';
import { followPage, type Reader } from '../support/reader.ts';
import { topic } from '../support/steps.ts';

/** The topic is applied, and then its step is edited. */
async function editedTopic(reader: Reader): Promise<void> {
  await reader.apply(topic('orders', 'messageRetentionDuration: 86400s'));
  reader.edit('86400s', '172800s');
}

followPage('docs/guides/troubleshooting.md', {
  Troubleshooting: editedTopic,
  'See more detail with `-v`': editedTopic,
  'A killed apply has left its lock': async (reader) => {
    await editedTopic(reader);
    const holder = thisProcess('stack shop', { user: 'tester', host: 'test-host' });
    const dead = { ...holder, id: '0123456789ab', pid: spawnSync('true').pid, started: '1' };
    reader.write(`.infra/emulator/locks/stack-${sha256Hex('shop').slice(0, 32)}.lock`, JSON.stringify(dead));
    await reader.rest();
    await reader.apply();
  },
  'Reporting a bug': editedTopic,
});
