import { describe, expect, it } from 'vitest';
import { isKnown } from '../../../src/core/values/value.ts';
import { yandexCatalogue } from '../../../src/providers/yandex/catalogue.ts';
import {
  declared,
  FOLDER,
  firewall,
  gateway,
  gatewayPlaybook,
  linked,
  network,
  OUT_RULE,
  SSH_RULE,
  said,
} from './support/steps.ts';

const NONCE = '<nonce>';

describe('the gateway', () => {
  it('links without diagnostics, each resource with its URN', async () => {
    const { declarations, diagnostics } = linked(await gatewayPlaybook());
    expect(said(diagnostics)).toBe('');
    expect([...declarations.values()].map(({ urn }) => urn)).toEqual([
      `yandex:vpc:network:${FOLDER}/acme/gateway/network`,
      `yandex:vpc:subnet:${FOLDER}/acme/gateway/subnet`,
      `yandex:vpc:security_group:${FOLDER}/acme/gateway/firewall`,
      `yandex:vpc:address:${FOLDER}/acme/gateway/address`,
      `yandex:compute:disk:${FOLDER}/acme/gateway/boot-disk`,
      `yandex:compute:instance:${FOLDER}/acme/gateway/instance`,
    ]);
  });

  it("waits for its dependencies' results, but knows its digest beforehand", () => {
    const { declarations } = linked(gateway());
    const machine = declarations.get('instance');
    expect(machine?.dependsOn).toEqual(['boot_disk', 'subnet', 'firewall', 'address']);
    expect(machine?.needs).toEqual(machine?.dependsOn);
    expect(isKnown(machine?.desired['subnet_id'] ?? null)).toBe(false);
    expect(machine?.desired['labels']).toEqual({
      'managed-by': 'infra',
      'infra-project': 'acme',
      'infra-stack': 'gateway',
      'infra-owner': 'platform',
      'infra-resource': 'instance',
      'infra-spec': expect.stringMatching(/^[0-9a-f]{40}$/),
    });
  });

  it('shows commands with placeholders for run-time values', () => {
    const steps = gateway();
    const { declarations } = linked(steps);
    const shown = steps.flatMap((step) => {
      const declaration = declarations.get(step.address);
      if (declaration === undefined) return [];
      const { desired } = declaration;
      return yandexCatalogue.requests({ declaration, desired, change: 'create', observation: null }, step);
    });
    const argvs = shown.map(({ call }) => ('argv' in call ? call.argv : []));
    expect(argvs.map((argv) => argv.slice(0, 4).join(' '))).toEqual([
      'yc vpc network create',
      'yc vpc subnet create',
      'yc vpc security-group create',
      'yc vpc address create',
      'yc compute disk create',
      'yc compute instance create',
    ]);
    for (const argv of argvs) {
      expect(argv.slice(-9)).toEqual([
        '--profile',
        '<profile>',
        '--folder-id',
        FOLDER,
        '--format',
        'json',
        '--no-browser',
        '--retry',
        '0',
      ]);
      expect(argv.join(' ')).toContain(`infra-operation=${NONCE}`);
    }
    expect(argvs[1]).toContain('(known after apply: network.resource.id)');
    expect(argvs[2]).toContain('direction=egress,from-port=0,to-port=65535,protocol=any,v4-cidrs=[0.0.0.0/0]');
    expect(argvs[5]).toContain('disk-id=(known after apply: boot_disk.resource.id),auto-delete=false');
    expect(JSON.stringify(shown.map(({ logical }) => logical))).not.toContain('--profile');
  });

  it('has the same digest however its rules are ordered', () => {
    const one = declared(firewall({ rules: [SSH_RULE, OUT_RULE] }), [network()]);
    const other = declared(firewall({ rules: [OUT_RULE, SSH_RULE] }), [network()]);
    expect(one.desired).toEqual(other.desired);
  });
});

describe('facts', () => {
  it('give the declaration back, and the step that removes it', () => {
    const { urn, desired } = declared(network());
    const again = yandexCatalogue.declarationOf('network', urn ?? '', desired as never);
    expect(again?.options).toMatchObject({
      folder_id: FOLDER,
      project: 'acme',
      owner: 'platform',
      logical_id: 'network',
    });
    expect(yandexCatalogue.removalOf('network', urn ?? '', desired as never)).toEqual({
      action: 'yandex.vpc.network.delete',
      input: {},
      tool: {
        settings: { folder_id: FOLDER },
        identity: { project: 'acme', owner: 'platform' },
        logical_id: 'network',
      },
    });
  });
});
