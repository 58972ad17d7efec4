import { describe, expect, it } from 'vitest';
import { unknownOf } from '../../../../src/core/values/value.ts';
import { yandexCatalogue } from '../../../../src/providers/yandex/catalogue.ts';
import { withSpec } from '../../../../src/providers/yandex/read/spec.ts';
import { declared, gateway, instance, linked, network } from '../support/steps.ts';

describe("an input from another step's result", () => {
  const late = network({ description: unknownOf([{ address: 'other', path: 'resource.name' }]) });

  it('leaves the digest open until it is known, and is checked then', () => {
    const declaration = declared(late);
    expect(JSON.stringify(declaration.desired['labels'])).not.toContain('infra-spec');
    const known = (description: string) => ({ ...declaration.desired, description });
    expect(yandexCatalogue.lateValues.validate(declaration, known('fine'))).toEqual([]);
    expect(yandexCatalogue.lateValues.validate(declaration, known('a\nb')).map(({ path }) => path)).toEqual([
      ['description'],
    ]);
    expect(withSpec(declaration, known('fine'))['labels']).toMatchObject({ 'infra-spec': expect.any(String) });
    expect(withSpec(declaration, declaration.desired)).toBe(declaration.desired);
  });

  it('can not be the name', () => {
    const { diagnostics } = linked([network({ name: unknownOf([{ address: 'other', path: 'id' }]) })]);
    expect(diagnostics.map(({ code }) => code)).toContain('STATIC_REQUIRED');
  });

  it('is validated together with the inputs known earlier', () => {
    const cores = unknownOf([{ address: 'other', path: 'cores' }]);
    const { declarations, diagnostics } = linked(gateway(instance({ cores })));
    expect(diagnostics).toEqual([]);
    const declaration = declarations.get('instance');
    if (declaration === undefined) throw new Error('no declaration');
    const problems = yandexCatalogue.lateValues.validate(declaration, { ...declaration.desired, cores: 18 });
    expect(problems.map(({ path }) => path)).toEqual([['cores']]);
  });
});
