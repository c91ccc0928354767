import { rows, sameName } from '../core/tables.ts';
import type { World } from '../core/world.ts';
import type { Device } from './world.ts';

/** Returns a site's name as the level spells it, or undefined if there is no such site. */
export const findSiteName = ({ sites = {} }: World, name: string): string | undefined =>
  Object.keys(sites).find((site) => sameName(site, name));

/** Returns the name of the site at which a rack is located, if any. */
export const findSiteOfRack = ({ sites = {} }: World, rack: string): string | undefined =>
  Object.keys(sites).find((site) => sites[site]?.includes(rack));

export const listSiteDevices = (world: World, site: string): readonly Device[] =>
  rows(world, 'device').filter(({ rack }) => findSiteOfRack(world, rack) === site);
