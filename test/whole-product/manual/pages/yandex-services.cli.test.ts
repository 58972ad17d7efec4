import { followPage, type Reader } from '../support/reader.ts';
import { recipe } from '../support/steps.ts';

const TOP = 'Services on Yandex Cloud';

/** Applies the section's steps after those of an earlier section. */
const applyAfter = (earlier: string) => async (reader: Reader) => {
  await reader.after(earlier);
  await reader.apply(reader.take());
};

/** Applies the section's edit of a recipe of the cookbook. */
const editRecipe = (name: string) => async (reader: Reader) => {
  reader.write('playbook.yaml', recipe(name));
  await reader.rest();
  await reader.apply();
};

followPage('docs/reference/yandex-services.md', {
  'Grant a role': applyAfter(TOP),
  Secrets: applyAfter('Grant a role'),
  'Service account keys': applyAfter('Secrets'),
  PostgreSQL: editRecipe('Create a managed PostgreSQL database'),
  YDB: applyAfter(TOP),
  'Snapshot schedules': applyAfter(TOP),
  Kubernetes: editRecipe('Create a managed Kubernetes cluster'),
  Buckets: applyAfter(TOP),
  'Access to one bucket': applyAfter('Grant a role'),
  'Containers and functions': async (reader) => {
    reader.write('report/index.js', 'exports.handler = async () => {};\n');
    await applyAfter('Secrets')(reader);
  },
  'A container with a private database': async (reader) => {
    await reader.after(TOP);
    reader.add('- { step: network, action: yandex.vpc.network.ensure, input: { name: shop } }');
    await reader.apply(reader.take());
  },
  Triggers: applyAfter('Containers and functions'),
  'API gateways': async (reader) => {
    await reader.after('Containers and functions');
    reader.add(reader.take());
    reader.add(`
      - step: tls
        action: yandex.certificatemanager.certificate.ensure
        input: { name: api, domains: [api.shop.example] }`);
    await reader.type('infra plan shop.yaml');
  },
  Certificates: applyAfter(TOP),
  Folders: applyAfter(TOP),
});
