// The update of a user does not clear a field by a mask or by null.
import { expect, test } from 'vitest';
import { memberOf, objectOf } from '../../../../../src/core/values/value.ts';
import type { Cloud } from '../../../../support/cloud/google.ts';
import { google } from '../../../../support/cloud/playbooks.ts';
import { applySteps } from '../../../../support/cloud/resources.ts';
import { rewinding } from '../../../../support/cloud/shared-set-up.ts';
import { byHand, openShop, revert, SHOP, unmanagedPaths } from '../../../../support/scenes/watching.ts';

const INSTANCE = `${SHOP}/instances/db`;
const sql = (fields: object = {}) => [
  google('db', 'sqladmin.instances.ensure', {
    name: INSTANCE,
    databaseVersion: 'MYSQL_8_0',
    settings: { tier: 'db-f1-micro' },
  }),
  google('app', 'sqladmin.instances.users.ensure', {
    name: `${INSTANCE}/users/app`,
    password: "{{ 'correct-horse-9' | secret }}",
    ...fields,
  }),
];
const withUser = rewinding(() => openShop(sql()));
const editUser = (cloud: Cloud, query: string, body = {}) =>
  byHand(cloud, 'ann', `PUT sqladmin v1/${INSTANCE}/users?name=app${query}`, body);
const stored = (cloud: Cloud, key: string) => memberOf(objectOf(cloud.emulator.snapshot())['resources'], key);

test.each([
  ['', { passwordPolicy: { allowedFailedAttempts: 3, enableFailedAttemptsCheck: true } }],
  ['', { dualPasswordType: 'DUAL_PASSWORD' }],
  ['', { sqlserverUserDetails: { disabled: true } }],
  ['&databaseRoles=admin&databaseRoles=reader', {}],
  ['&serverRoles=processadmin', {}],
])('a SQL user loses %s %j', async (query, body) => {
  const cloud = await withUser();
  await editUser(cloud, query, body);
  expect(await unmanagedPaths(cloud)).not.toEqual([]);
  await revert(cloud);
  expect(await unmanagedPaths(cloud)).toEqual([]);
});

test('a SQL user loses one member of a declared password policy', async () => {
  const cloud = await withUser();
  const passwordPolicy = { allowedFailedAttempts: 3 };
  await applySteps(cloud, sql({ passwordPolicy }));
  await editUser(cloud, '', { passwordPolicy: { ...passwordPolicy, passwordExpirationDuration: '60s' } });
  await revert(cloud);
  expect(stored(cloud, `//sqladmin/${INSTANCE}/users/app`)).toEqual(expect.objectContaining({ passwordPolicy }));
});

test("a SQL user's roles go into the query, and are revoked only if the plan shows one that goes", async () => {
  const cloud = await withUser();
  const queryOf = async (fields: object) => {
    cloud.write({ steps: sql(fields), defaults: { stack: 'prod' } });
    const [call] = JSON.parse((await cloud.plan()).stdout).steps[1].would_call;
    await applySteps(cloud, sql(fields));
    return call.url.replace(/.*\?name=app/, '');
  };
  expect(await queryOf({ databaseRoles: ['a', 'b'] })).toBe('&databaseRoles=a&databaseRoles=b');
  expect(await queryOf({ databaseRoles: ['b'] })).toBe('&databaseRoles=b&revokeExistingRoles=true');
  expect(await queryOf({ databaseRoles: ['b'], passwordPolicy: { allowedFailedAttempts: 3 } })).toBe('');
});
