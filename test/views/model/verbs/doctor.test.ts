import { describe, expect, it } from 'vitest';
import { advice, harmless } from '../../../../src/core/command-hints.ts';
import { diagnostic } from '../../../../src/core/diagnostics.ts';
import type { DoctorReport } from '../../../../src/core/documents/reports.ts';
import { failed } from '../../../../src/providers/doctor.ts';
import { renderJson } from '../../../../src/views/json/render.ts';
import { doctorDocument } from '../../../../src/views/json/reports.ts';
import { HOSTILE_CASES, whyUnprintable } from '../../support/hostile.ts';
import { PLAIN } from '../../support/plans.ts';
import { renderDoctor } from '../../support/render.ts';

describe('doctor', () => {
  const doctor = (checks: DoctorReport['checks']): DoctorReport => ({
    format_version: '1.0',
    command: 'doctor',
    checks,
    diagnostics: [],
  });

  it('shows the passed and failed checks', () => {
    const shown = renderDoctor(
      doctor([
        { name: 'node', status: 'ok', detail: '20.0.0' },
        { name: 'locks', status: 'fail', detail: 'LOCK_STALE: gone.' },
      ]),
      PLAIN,
    );
    expect(shown).toBe('ok      node\n        20.0.0\nfail    locks\n        LOCK_STALE: gone.\n\n1 check failed.\n');
    expect(renderDoctor(doctor([]), PLAIN)).toContain('All is well.');
  });

  it("does not wrap a command in the detail of a check's failure", () => {
    const command = 'gcloud auth application-default login';
    const why = diagnostic('AUTHENTICATION', advice`The login has expired, so repeat ${harmless(command)}`);
    expect(renderDoctor(doctor([failed('identity', why)]), { width: 80 })).toContain(command);
  });

  it.each(HOSTILE_CASES)('prints no terminal control sequence: %j', (_start, name) => {
    const shown = doctor([{ name, status: 'warn', detail: name }]);
    expect(whyUnprintable(renderDoctor(shown, PLAIN))).toBeNull();
    expect(whyUnprintable(renderJson(doctorDocument(shown)))).toBeNull();
  });
});
