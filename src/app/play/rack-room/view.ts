/** The active view. On wide screens, the pager is always visible, and `wiring` and `kvm` are overlays. */
export type PlayScreenPaneId = 'room' | 'wiring' | 'kvm' | 'pager';
