import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { openFake } from './support.ts';

const SPEC = { openapi: '3.0.0', info: {}, paths: {} };

async function withSpec(spec: object) {
  const fake = await openFake();
  const file = join(fake.folder, 'spec.json');
  writeFileSync(file, JSON.stringify(spec));
  return {
    ...fake,
    create: (name: string, ...more: string[]) =>
      fake.done(`serverless api-gateway create --name ${name} --spec`, file, ...more),
  };
}

test("only get-spec shows the specification, with the gateway's address in it", async () => {
  const { done, create } = await withSpec(SPEC);
  const gateway = await create('web');
  expect(gateway).not.toHaveProperty('spec');
  const { openapi_spec } = await done('serverless api-gateway get-spec --name web');
  expect(JSON.parse(openapi_spec)).toEqual({ ...SPEC, servers: [{ url: `https://${gateway.domain}` }] });
});

test('a specification must be OpenAPI', async () => {
  await expect((await withSpec({ paths: {} })).create('web')).rejects.toThrow('not valid OpenAPI');
});

test("a variable's text decides its type", async () => {
  const { variables } = await (await withSpec(SPEC)).create('web', '--variables', 'a=7,b=true,c=007');
  expect(variables).toEqual({ a: { int_value: '7' }, b: { bool_value: true }, c: { string_value: '007' } });
});

test('a domain belongs to one gateway', async () => {
  const { done, create } = await withSpec(SPEC);
  const { id } = await done('certificate-manager certificate request --name web --domains acme.example');
  const attach = async (name: string) =>
    done(
      `serverless api-gateway add-domain --id ${(await create(name)).id} --domain acme.example --certificate-id ${id}`,
    );
  await attach('web');
  await expect(attach('other')).rejects.toThrow('already attached');
});
