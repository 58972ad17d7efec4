export declare function isDistFresh(root: string): boolean;
