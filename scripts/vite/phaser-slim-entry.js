/*
 * The subset of Phaser that the rack room uses: game, scene, cameras, display list, images, blitters, ropes
 * and canvas textures. It omits the loader, tweens, clock, input plugin, sound, physics, tilemaps, text and
 * canvas renderer.
 */
import 'phaser/src/polyfills/requestVideoFrame.js';
// The renderer modules have a circular dependency that resolves only if this module is imported first.
import 'phaser/src/renderer/index.js';
import 'phaser/src/events/EventEmitter.js';
import 'phaser/src/cameras/2d/CameraManager.js';
import 'phaser/src/gameobjects/DisplayList.js';
import 'phaser/src/gameobjects/GameObjectCreator.js';
import 'phaser/src/gameobjects/GameObjectFactory.js';
import 'phaser/src/gameobjects/UpdateList.js';
import 'phaser/src/gameobjects/blitter/BlitterFactory.js';
import 'phaser/src/gameobjects/image/ImageFactory.js';
import 'phaser/src/gameobjects/rope/RopeFactory.js';
import Blitter from 'phaser/src/gameobjects/blitter/Blitter.js';
import Image from 'phaser/src/gameobjects/image/Image.js';
import Rope from 'phaser/src/gameobjects/rope/Rope.js';

export { default as Game } from 'phaser/src/core/Game.js';
export { default as Scene } from 'phaser/src/scene/Scene.js';

export const GameObjects = { Blitter, Image, Rope };
