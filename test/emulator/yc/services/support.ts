import { fakeYc, idOf, ZONE } from '../support.ts';

/** A fake with shorthands for commands that must succeed, and for those that must fail. */
export async function openFake() {
  const { quick, folder } = await fakeYc();
  async function done(words: string, ...more: readonly string[]) {
    const { exitCode, stdout, stderr } = await quick(words, ...more);
    if (exitCode !== 0) throw new Error(stderr);
    return stdout.trim() === '' ? undefined : JSON.parse(stdout);
  }
  const refusal = (words: string, ...more: readonly string[]) => done(words, ...more).then(() => 'no refusal', String);
  async function subnet() {
    const networkId = idOf(await quick('vpc network create --name main'));
    const create = `vpc subnet create --name a --network-id ${networkId} --zone ${ZONE} --range 10.0.0.0/24`;
    return { networkId, subnetId: idOf(await quick(create)) };
  }
  return { done, refusal, subnet, folder };
}
