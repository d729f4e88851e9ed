maitred_room(upkeep DEPS health members calls core backup generated runtime)
