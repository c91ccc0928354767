/** What a narrow screen shows; on a wide one the pager is always there, and the others lie over the room. */
export type View = 'room' | 'wiring' | 'kvm' | 'pager';
