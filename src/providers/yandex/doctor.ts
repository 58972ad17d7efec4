import { type Code, diagnostic } from '../../core/diagnostics.ts';
import { codeOf, type DoctorCheck, failed, identityOf, ok, type Probe, prevented, skipped, warned } from '../doctor.ts';
import type { InventoryProvider } from '../lifecycle-provider.ts';
import { checkProgram, findMovedTrees, type OpenYandexRequest, openYandexReader } from './open-provider.ts';

const NO_FOLDER = 'No folder: give --folder, or stacks.<stack>.settings.folder_id of ~/.config/infra/config.yaml.';

// Fixed messages: the output of a program may hold secrets.
const YC_REASONS: Partial<Record<Code, string>> = {
  INVALID_RESPONSE: 'The program is not yc: its --version output is unexpected. The other checks are skipped.',
  UNAVAILABLE: 'yc could not be started.',
};

/** Checks the `yc` program even without a credential. */
export async function diagnoseYandex(
  { scope, missingAuth }: Probe,
  request: OpenYandexRequest,
): Promise<readonly DoctorCheck[]> {
  const who = 'yandex identity';
  const program = await checkYc(request);
  if (missingAuth !== null) return [program, failed(who, missingAuth)];
  // A program that is not yc gets no further command.
  if (program.status === 'fail') return [program];
  if (scope === null) return [program, skipped(who, NO_FOLDER)];
  const inFolder = { ...request, settings: { ...request.settings, folder_id: scope } };
  const opened = await openYandexReader(inFolder);
  if (opened.kind === 'unusable') return [program, failed(who, opened.why)];
  const trees = await checkTrees(inFolder);
  return [program, await identityOf('yandex', opened.provider), await checkAccess(opened.provider), trees];
}

async function checkTrees(request: OpenYandexRequest): Promise<DoctorCheck> {
  const what = 'yandex commands';
  const { expected = [], moved = [], unread = [] } = (await findMovedTrees(request)) ?? {};
  if (moved.length > 0) {
    const detail = `infra writes the commands of the tree v0, but yc has another default for ${moved.join(', ')}.`;
    const hint = moved.map((service) => `yc config set services.${service}.version v0`).join('; ');
    return warned(what, diagnostic('UNSUPPORTED', detail, { hint }));
  }
  if (unread.length > 0 || expected.length === 0)
    return prevented(what, `yc shows no help for ${unread.join(', ') || 'its services'}.`);
  return ok(what, `None of ${expected.length} services has another default command tree than v0.`);
}

async function checkYc(request: OpenYandexRequest): Promise<DoctorCheck> {
  const what = 'yandex availability';
  const checked = await checkProgram(request);
  if (checked.kind === 'unusable') return failed(what, checked.why);
  if (checked.errorCode === null) return ok(what, 'yc runs.');
  const code = codeOf(checked.errorCode, 'UNAVAILABLE');
  return failed(what, diagnostic(code, YC_REASONS[code] ?? 'yc --version failed. The other checks are skipped.'));
}

/** Listing networks is the cheapest read that every run needs. */
async function checkAccess(reader: InventoryProvider): Promise<DoctorCheck> {
  const listed = await reader.listResources('network');
  if (listed.kind === 'failed') return failed('yandex permissions', listed.why);
  return ok('yandex permissions', `Networks of the folder can be listed (${listed.found.length}).`);
}
