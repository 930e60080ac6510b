package script

// storedRefusals migrates the expected refusals in the copies of built-in specs that mc wrote up to release 24e6c0f3.
var storedRefusals = map[string]string{
	"has to ask its leader":                                        "must first request",
	"in sync however long it is silent":                            "stays in sync even without fetching",
	"is not on its own disks, which begin at 3: every fetch fails": "is below its local log start offset 3",
	"it is stopping":                                               "controlled shutdown",
	"it is tried again at once":                                    "retried immediately",
	"it takes its log for copied up to 1":                          "up to offset 1",
	"it takes its log for copied up to 3 already":                  "already considers its log uploaded up to offset 3",
	"knows everything already":                                     "already has the latest metadata",
	"nothing is on its way":                                        "is in flight",
	"nothing is on its way to b1":                                  "is in flight to b1",
	"nothing is on its way to b2":                                  "is in flight to b2",
	"nothing of it is parked any more":                             "no longer parked",
	"stay in the file":                                             "the checkpoint file keeps the entries",
	"the rest of the request is answered":                          "the rest of the request succeeds",
	"the thread survives it":                                       "the fetcher thread survives",
	"the whole request fails":                                      "the whole Fetch request fails",
}
