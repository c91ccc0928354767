import type { Command, World } from '#domain';
import { findPlace } from './find-place.ts';

/** Whether a command needs a console or a menu that a level with gradual panels does not show. */
export const needsHiddenPanel = (world: World, command: Command): boolean =>
  document.querySelector('.play[data-gradual=true]') !== null &&
  command.type !== 'closeIncident' &&
  findPlace(world, command) !== 'rack';
