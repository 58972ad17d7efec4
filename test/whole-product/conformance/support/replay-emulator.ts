import { startEmulator } from '../../../emulator/google/support.ts';
import type { Exchange, Sample } from './recorded.ts';

function isOperation(answer: Exchange['answer'] = {}): boolean {
  return 'operationType' in answer || 'done' in answer || /operation/.test(`${answer['kind']} ${answer['name']}`);
}

/** Seeds the projects, folders, organisations and billing accounts that the sample's URLs name. */
function seedOf({ trace }: Sample) {
  const ids = (pattern: RegExp) => [...new Set(trace.flatMap(({ url }) => pattern.exec(url)?.[1] ?? []))];
  const [number] = ids(/projects\/(\d+)\//);
  const [projectId = 'example-project'] = ids(/projects\/([a-z][^/]*)\//);
  return {
    organizations: ['1', ...ids(/organizations\/(\d+)/)].map((id) => ({ id, displayName: id })),
    folders: ids(/v\d\/folders\/(\d+)/).map((id) => ({ id, displayName: id, parent: 'organizations/1' })),
    billingAccounts: ids(/billingAccounts\/([^/]+)/).map((id) => ({ id })),
    projects: [{ projectId, number: number ?? '123456789012' }],
  };
}

/** Sends the recorded requests, and gives the first answer that differs in status, form or style of name. */
export async function emulatorDifference(sample: Sample): Promise<string | null> {
  const { emulator } = await startEmulator({ seed: seedOf(sample), operationPolls: 0 });
  let givenId: string | undefined;
  for (const { role, method, url, body, status, answer } of sample.trace) {
    if (role === 'poll') continue;
    const { host, pathname, search } = new URL(url);
    const path =
      givenId === undefined || role === 'create' ? pathname : pathname.replace(/[^/:]+(?=(:\w+)?$)/, givenId);
    // The recorder replaced etags and fingerprints.
    const response = await fetch(emulator.url + path + search.replace(/etag=[^&]*/, ''), {
      method,
      headers: { authorization: 'Bearer a-token', 'x-forwarded-host': host },
      body:
        body === undefined
          ? null
          : JSON.stringify(body, (key, value) => (/^etag$|ingerprint$/.test(key) ? undefined : value)),
    });
    const text = await response.text();
    const ours = response.ok ? JSON.parse(text) : {};
    if (role === 'create') givenId = /(?:^|\/)(1\d{11})$/.exec(ours.response?.name ?? ours.name ?? ours.id)?.[1];
    if (response.status !== (status < 300 ? 200 : status)) return `${role}: ${response.status}, recorded ${status}`;
    if (isOperation(ours) !== isOperation(answer)) return `${role}: operation ${isOperation(ours)}`;
    const style = (name: unknown) =>
      String(name)
        .match(/^undefined$|^projects\/\d|^projects\/|^\w+\/(?=.)/)?.[0]
        .replace(/\d/, 'N');
    if (role === 'get' && style(ours.name) !== style(answer?.['name']))
      return `name ${ours.name}, recorded ${answer?.['name']}`;
  }
  return null;
}
