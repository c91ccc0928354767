export {
  createRackScene,
  prepareRackScene,
  type RackScene,
  type RackSceneOptions,
} from './create-rack-scene.ts';
export type { RackTextKey, RackTranslator } from './rack-text.ts';
export { WallDisplay } from './wall/wall-display.ts';
