export { createRackScene, loadRackFonts } from './create-rack-scene.ts';
export type { RackScene, RackSceneOptions, SceneTarget } from './rack-scene.ts';
export type { RackTextKey, RackTranslator } from './rack-text.ts';
export { WallDisplay } from './wall/wall-display.ts';
