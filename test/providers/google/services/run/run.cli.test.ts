import { describe, expect, it } from 'vitest';
import { expectExit } from '../../../../support/cloud/google.ts';
import { openWorkload } from '../../../../support/cloud/workloads.ts';
import { openWatched } from '../../../../support/scenes/secrets.ts';
import { webService } from '../support/inputs.ts';

describe('a value that Google derives', () => {
  it("follows its container as a probe's port, unless the step declares it", async () => {
    const livenessProbe = { httpGet: { port: 8080 } };
    const on = (containerPort: number) => ({
      template: { containers: [{ image: 'web:1', ports: [{ containerPort }], livenessProbe }] },
    });
    const service = await openWorkload('run.services', 'locations/europe-west1/services/web', on(8080));
    const containers = [{ startupProbe: { tcpSocket: { port: 3000 } }, livenessProbe }];
    expect((await service.apply(on(3000))).bodies).toMatchObject([{ template: { containers } }]);
    expectExit(await service.cloud.run(['drift', 'playbook.yaml', '--strict']), 0);
  });
});

it('compares a variable that is written as a boolean, beside one from a secret', async () => {
  const { write, run, applyWatched } = await openWatched();
  const fromSecret = { name: 'DSN', valueSource: { secretKeyRef: { secret: 'dsn', version: 'latest' } } };
  write([webService({ name: 'IS_WORKER', value: true }, fromSecret)]);
  await applyWatched();
  expect((await run('plan', 'playbook.yaml')).text).not.toContain('record the edit');
  expect((await run('drift', 'playbook.yaml', '-v')).text).not.toContain('SECRET_NOT_COMPARED');
});
