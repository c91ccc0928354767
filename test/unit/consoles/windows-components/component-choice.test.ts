import { describe, expect, it } from 'vitest';
import { exchangePrerequisiteComponents } from '#domain/selectors';
import {
  areExchangePrerequisitesInstalled,
  buildInstallComponentsCommand,
  componentGroups,
  toggleComponent,
} from '../../../../src/consoles/windows-components/component-choice.ts';
import { RackRoomFixture } from '../windows/rack-room-fixture.ts';

describe('Windows component selection', () => {
  it('offers each component once', () => {
    const offered = componentGroups.flatMap(({ components }) => components);
    expect(offered.toSorted()).toEqual(exchangePrerequisiteComponents.toSorted());
  });

  it('selects required components and clears dependent ones automatically', () => {
    expect(toggleComponent(['smtp'], 'aspNet', true)).toEqual(['dotNet', 'aspNet', 'www', 'smtp']);
    expect(toggleComponent(['dotNet', 'aspNet', 'www', 'smtp'], 'www', false)).toEqual(['dotNet', 'smtp']);
    expect(toggleComponent(['smtp', 'nntp'], 'smtp', false)).toEqual(['nntp']);
  });

  it('detects when all components are installed', () => {
    const room = new RackRoomFixture();
    expect(areExchangePrerequisitesInstalled(room.node('NODE1'))).toBe(true);
    expect(areExchangePrerequisitesInstalled(room.node('NODE2'))).toBe(false);
    expect(buildInstallComponentsCommand('NODE2', ['smtp'])).toEqual({
      type: 'installWindowsComponents',
      node: 'NODE2',
      components: ['smtp'],
    });
  });
});
