import { expect, test } from 'vitest';
import { refitted } from '../../../src/playbook/edit/refit-template.ts';

test.each([
  ['gcr.io/{{ p }}/api:1', ['shop'], 'gcr.io/shop/api@sha256:ab', 'gcr.io/{{ p }}/api@sha256:ab'],
  ['gcr.io/{{ p }}/api:1', ['shop'], 'shop.dev/shop/shop/api:2', 'shop.dev/{{ p }}/shop/api:2'],
  ['{{ r }}/{{p}}/api:1', ['eu', 'shop'], 'eu/shop/api:2', '{{ r }}/{{p}}/api:2'],
  ['gcr.io/{{ p }}/api:1', ['shop'], 'gcr.io/shop-ci/api:1', null],
  ['api:{{ tag }}', ['v1'], 'api:v10', null],
  ['{{ size }}Gi', ['1'], '11Gi', null],
  ['{{ size }}{{ unit }}', ['1', 'Gi'], '16Gi', null],
])('%s with %j for %s is %s', (template, values, live, expected) => {
  expect(refitted(template, values, live)).toBe(expected);
});
