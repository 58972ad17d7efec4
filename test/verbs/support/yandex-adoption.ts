import type { openServices } from '../../support/yandex-services/steps.ts';

export async function adopted(cloud: Awaited<ReturnType<typeof openServices>>, ...flags: string[]) {
  const adopt = (...more: string[]) => cloud.run(['adopt', 'playbook.yaml', '--format', 'json', ...flags, ...more]);
  return JSON.parse((await adopt('--confirm', JSON.parse((await adopt()).stdout).digest)).stdout);
}
