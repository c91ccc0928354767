import { startPhaserPage } from './phaser-page.ts';

startPhaserPage(() => {});
