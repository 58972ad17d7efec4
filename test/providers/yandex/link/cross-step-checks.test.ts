import { describe, expect, it } from 'vitest';
import { firewall, gateway, linked, network, said, subnet } from '../support/steps.ts';

describe('subnets of one network', () => {
  const other = (cidr: string, networkStep = 'network') =>
    subnet({ name: 'other', ipv4_cidr: cidr, network_dependency: networkStep }, { address: 'other', name: 'other' });

  it('may not overlap, even where a third lies between', () => {
    const third = subnet({ name: 'third', ipv4_cidr: '10.42.0.128/25' }, { address: 'third', name: 'third' });
    const { diagnostics } = linked([network(), subnet({ ipv4_cidr: '10.42.0.0/16' }), other('10.42.0.0/25'), third]);
    expect(diagnostics.map((item) => item.address)).toEqual(['other', 'third']);
  });

  it('may be adjacent, and may overlap those of another network', () => {
    const second = network({ name: 'second' }, { address: 'second', name: 'second' });
    expect(linked([network(), subnet(), other('10.42.1.0/24')]).diagnostics).toEqual([]);
    expect(linked([network(), second, subnet(), other('10.42.0.0/24', 'second')]).diagnostics).toEqual([]);
  });
});

it('refuses a machine that spans two networks', () => {
  const second = network({ name: 'second' }, { address: 'second', name: 'second' });
  const { diagnostics } = linked([second, ...gateway(firewall({ network_dependency: 'second' }))]);
  expect(said(diagnostics)).toContain('is in the network');
});
